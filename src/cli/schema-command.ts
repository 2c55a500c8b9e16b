import { Argument } from 'commander'
import { jsonSchemaOf, schemaKinds, type SchemaKind } from '../host/experiments/json-schema.ts'
import type { Bar } from './command-bar.ts'
import { printJson } from './terminal.ts'

export function addSchema({ program, terminal }: Bar): void {
  program
    .command('schema')
    .description('Print the JSON Schema of experiment or lab files, for completion in editors.')
    .addArgument(new Argument('[kind]', 'the kind of file').choices(schemaKinds).default('experiment'))
    .action((kind: SchemaKind) => printJson(terminal, jsonSchemaOf(kind)))
}
