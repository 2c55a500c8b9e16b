export function isRootOnDebian(): boolean
export function installDebianPackages(names: readonly string[]): Promise<boolean>
