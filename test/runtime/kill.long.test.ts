import { breadth } from '../soak.ts'
import { killNodes } from './kill-suite.ts'

killNodes(breadth(20, 200))
