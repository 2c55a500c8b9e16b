/** The texts of Send, which the first screen does not load. */
import messages from 'virtual:messages/requests'
import { extendCatalogue } from '../../../core/text/catalogue.ts'

extendCatalogue(messages)
