/** Loads the words of messages, of Timeline, of the Cluster view's heading and of the board's guides, which the first screen does not show. */
import messages from 'virtual:messages/nodes'
import { extendCatalogue } from '../../../core/text/catalogue.ts'

extendCatalogue(messages)
