export function tierOf(folder: string, fileName: string): 'quick' | 'long'
