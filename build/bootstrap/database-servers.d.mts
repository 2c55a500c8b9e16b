type Found =
  | { readonly path: string; readonly reason?: undefined }
  | { readonly path?: undefined; readonly reason: string }

export function ensurePostgres(): Promise<Found>
export function ensureMongodb(): Promise<Found>
export function ensureZookeeper(): Promise<Found>
export function ensureFilefrag(): Promise<Found>
