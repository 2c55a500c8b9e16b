import { globSync } from 'node:fs'
import { ensureServerProgram } from './server-program.mjs'

/** Debian keeps PostgreSQL's server programs off PATH. */
export function ensurePostgres() {
  return ensureServerProgram({
    program: 'initdb',
    debianPackages: ['postgresql'],
    debianPaths: () => globSync('/usr/lib/postgresql/*/bin/initdb'),
    condaPackage: 'postgresql',
    folder: 'postgresql',
  })
}

/** Debian has no MongoDB. */
export function ensureMongodb() {
  return ensureServerProgram({
    program: 'mongod',
    debianPackages: [],
    condaPackage: 'mongodb',
    folder: 'mongodb',
  })
}
