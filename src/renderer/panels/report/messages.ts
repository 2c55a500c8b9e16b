/** The messages of the Report dialog load with it. */
import messages from 'virtual:messages/report-dialog'
import { extendCatalogue } from '../../../core/text/catalogue.ts'

extendCatalogue(messages)
