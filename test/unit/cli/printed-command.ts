export { faultline } from '../../bundle.ts'
