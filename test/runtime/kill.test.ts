import { killNodes } from './kill-suite.ts'

killNodes(3)
