/** Objects to claims about a protocol whose items have no payload, such as a program that does not report sizes. */
import { msg, setting } from '../../../../base/errors/index.ts';
import { SEGMENT_BYTES } from '../../../../simulator/model/time/congestion.ts';
import { DEFAULT_ITEM_BYTES } from '../../../../simulator/model/time/settings.ts';
import { settingAmount } from '../../../answer/format.ts';
import { type Claim, type Experiment, ITEM_SUBJECTS, type Objection } from '../claim.ts';

function lacksPayload({ timedKind }: Experiment): boolean {
  return timedKind?.description?.payloads === false && !timedKind.isWithoutItems;
}

/**
 * Objects if the payload would have changed the outcome, and either a rival carries it or the user asked for large
 * items. A payload always adds bytes, but it takes time only on a limited uplink or if it needs several segments.
 *
 * @param rivals the candidates that the experiment is compared with
 */
export function findMissingPayload(
  experiment: Experiment,
  { subject, dimension }: Claim,
  rivals: readonly Experiment[] = [],
): Objection | null {
  if (!lacksPayload(experiment)) return null;
  const { item_bytes, upload, upload_mbit } = experiment.settings;
  const bytes = Number(item_bytes);
  const takesTime = bytes > SEGMENT_BYTES || (upload ?? upload_mbit) !== undefined;
  const matters =
    dimension === 'bytes' ||
    dimension === 'byte rate' ||
    (takesTime && ITEM_SUBJECTS.includes(subject));
  if (!matters || (bytes <= DEFAULT_ITEM_BYTES && rivals.every(lacksPayload))) return null;
  return {
    reason: 'no-payload',
    problem: `its items have no payload, although the item size is ${settingAmount(bytes, 'bytes')}`,
    fix: msg`let the program report the bytes of its messages, or compare delivery times without ${setting('itemSize')} and ${setting('upload')}`,
  };
}
