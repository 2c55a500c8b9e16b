/** Loads the words of a user's protocol on the board and of its state, which the first screen does not show. */
import messages from 'virtual:messages/code-board'
import { extendCatalogue } from '../../../core/text/catalogue.ts'

extendCatalogue(messages)
