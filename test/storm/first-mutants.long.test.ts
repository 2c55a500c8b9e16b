import { mutantSuite } from './mutant-suite.ts'

mutantSuite('first')
