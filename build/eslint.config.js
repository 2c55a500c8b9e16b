import { join } from 'node:path'
import eslint from '@eslint/js'
import { defineConfig } from 'eslint/config'
import vue from 'eslint-plugin-vue'
import typescript from 'typescript-eslint'
import { vueScriptParser } from './vue-script-parser.ts'

const parser = vueScriptParser(join(import.meta.dirname, '../src/renderer/tsconfig.json'))

/** Only the files of Vue: oxlint reads all others many times faster, but sees nothing of a template. */
export default defineConfig(
  { ignores: ['**/*.ts'] },
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  {
    files: ['**/*.vue'],
    extends: [
      eslint.configs.recommended,
      typescript.configs.recommendedTypeChecked,
      vue.configs['flat/recommended'],
      vue.configs['no-layout-rules'],
    ],
    languageOptions: {
      parserOptions: { parser, projectService: true, extraFileExtensions: ['.vue'] },
    },
    rules: {
      'no-restricted-imports': [
        'error',
        {
          name: '@vueuse/core',
          importNames: ['useElementSize', 'useResizeObserver'],
          message: 'Use kit/element-size.ts, which lets a view change the size that it watches.',
        },
      ],
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      '@typescript-eslint/restrict-template-expressions': [
        'error',
        { allowNumber: true, allowBoolean: true },
      ],
      '@typescript-eslint/require-await': 'off',
      // The type service cannot see into other .vue files and takes what comes out of them for `any`; vue-tsc can.
      '@typescript-eslint/no-unsafe-argument': 'off',
      '@typescript-eslint/no-unsafe-assignment': 'off',
      '@typescript-eslint/no-unsafe-call': 'off',
      '@typescript-eslint/no-unsafe-member-access': 'off',
      '@typescript-eslint/no-unsafe-return': 'off',
      eqeqeq: 'error',
      'no-undef': 'off',
      'vue/component-api-style': ['error', ['script-setup']],
      'vue/block-lang': ['error', { script: { lang: 'ts' } }],
      'vue/no-v-html': 'error',
      'vue/no-unused-refs': 'error',
      'vue/require-default-prop': 'off',
      'vue/multi-word-component-names': 'off',
    },
  },
)
