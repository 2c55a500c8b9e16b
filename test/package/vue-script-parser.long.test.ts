import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Linter } from 'eslint'
import vue from 'eslint-plugin-vue'
import typescript from 'typescript-eslint'
import { expect, test } from 'vitest'
import { vueScriptParser } from '../../build/vue-script-parser.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'

const component = (statement: string, attributes = ''): string =>
  [
    `<script setup lang="ts"${attributes}>`,
    "import { later, now } from './work.ts'",
    statement,
    '</script>',
    '<template><p @click="now()" /></template>',
  ].join('\n')

test('the lint of a component has the types of its imports, and reads the text that it is given', () => {
  const folder = scratchFolder()
  const files = {
    'tsconfig.json': JSON.stringify({
      compilerOptions: { lib: ['ES2023'], types: [], moduleResolution: 'bundler' },
    }),
    'work.ts': 'export const now = (): void => {}\nexport const later = async (): Promise<void> => {}',
    'Careful.vue': component('now()'),
    'Careless.vue': component('later()'),
    'Generic.vue': component('later()', ' generic="T"'),
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  const parser = vueScriptParser(join(folder, 'tsconfig.json'))
  const config = [
    ...vue.configs['flat/base'],
    {
      plugins: { typescript: typescript.plugin },
      languageOptions: { parserOptions: { parser, projectService: true, extraFileExtensions: ['.vue'] } },
      rules: { 'typescript/no-floating-promises': 'error' },
    },
  ] as Linter.Config[]
  const problems = (name: string, text = readFileSync(join(folder, name), 'utf8')): string[] =>
    new Linter({ cwd: folder })
      .verify(text, config, join(folder, name))
      .map(({ ruleId, message, line }) => `${line} ${ruleId ?? message}`)

  const floating = ['3 typescript/no-floating-promises']
  expect(problems('Careful.vue')).toEqual([])
  expect(problems('Careless.vue')).toEqual(floating)
  expect(problems('Generic.vue')).toEqual(floating)
  expect(problems('Careful.vue', component('later()'))).toEqual(floating)
  expect(problems('Careless.vue', component('void later()'))).toEqual([])
})
