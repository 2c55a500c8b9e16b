/** The messages about submissions and gradebooks load with the code that can show one. */
import messages from 'virtual:messages/grades'
import { extendCatalogue } from '../../../core/text/catalogue.ts'

extendCatalogue(messages)
