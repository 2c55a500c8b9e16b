import { Argument } from 'commander'
import { jsonSchemaOf, schemaKinds, type SchemaKind } from '../../host/experiments/json-schema.ts'
import type { CommandContext } from '../command-context.ts'
import { printJson } from '../output/terminal.ts'

export function addSchemaCommand({ program, terminal }: CommandContext): void {
  program
    .command('schema')
    .description('help.schema.description')
    .addArgument(new Argument('[kind]', 'help.schema.kind').choices(schemaKinds).default('experiment'))
    .action((kind: SchemaKind) => printJson(terminal, jsonSchemaOf(kind)))
}
