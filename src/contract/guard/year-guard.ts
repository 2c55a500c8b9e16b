import * as v from 'valibot'
import { siteNameLengthMax, sitesMax } from '../../core/model/settings/sites.ts'
import { downShareOf, type FailureRate, type YearSettings } from '../../core/model/settings/year.ts'
import { list, numberWithin, problem, record, text } from './field.ts'

const amount = numberWithin(0, 1_000_000_000)
const rateFields = {
  failures: v.exactOptional(amount),
  mttfHours: v.exactOptional(amount),
  repairHours: v.exactOptional(amount),
}

/** A rate without failures needs no repair time. */
function rate<T extends Partial<FailureRate>>(
  fields: v.GenericSchema<unknown, T>,
): v.GenericSchema<unknown, T & FailureRate> {
  return v.pipe(
    fields,
    v.check(
      ({ failures, mttfHours }) => (failures === undefined) !== (mttfHours === undefined),
      () => problem('validation.oneRate'),
    ),
    v.check(
      ({ failures, repairHours }) => failures === 0 || repairHours !== undefined,
      () => problem('validation.repairMissing'),
    ),
    v.transform((given) => ({ ...given, repairHours: given.repairHours ?? 0 })),
    v.check(
      (given) => downShareOf(given) < 1,
      () => problem('validation.repairTooLong'),
    ),
  )
}

export const yearGuard = record({
  node: v.exactOptional(rate(record(rateFields))),
  site: v.exactOptional(rate(record(rateFields))),
  sites: v.exactOptional(list(rate(record({ name: text(siteNameLengthMax, 1), ...rateFields })), sitesMax)),
  targetPercent: v.exactOptional(
    v.pipe(
      numberWithin(0, 100),
      // 0.9999 is meant as a share.
      v.check(
        (percent) => percent > 1 && percent < 100,
        () => problem('validation.target'),
      ),
    ),
  ),
  operatorMinutes: v.exactOptional(amount),
}) satisfies v.GenericSchema<unknown, YearSettings>
