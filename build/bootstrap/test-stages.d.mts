export function quickFiles(): string[]
export function tierFilter(tier: string): (path: string) => boolean
