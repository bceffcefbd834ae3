import type { RecordedFault } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { PARTITION_LETTERS } from './draw.ts';
import { countText, describePartition, effectText, hasMarkedPeers } from './faults.ts';

interface ActiveFaultsProps {
  readonly active: readonly RecordedFault[];
  /** The partitions that the picture marks. */
  readonly marked: readonly RecordedFault[];
  readonly names: readonly string[];
}

/** Says which faults are active, and explains the marks of partitions. */
export function ActiveFaults({ active, marked, names }: ActiveFaultsProps) {
  const byKind = Map.groupBy(
    active.filter((fault) => !marked.includes(fault)),
    ({ kind }) => kind,
  );
  const others = Array.from(byKind, ([kind, faults]) => {
    if (kind === 'partition') return `${formatCount(faults.length, 'more partition')}, not marked`;
    return faults.length === 1 ? effectText(faults[0], names) : countText(faults);
  });
  return (
    <div class="active-faults">
      {marked.map((partition, at) => {
        const [side, verb, otherSide] = describePartition(partition, names);
        const letter = marked.length > 1 && PARTITION_LETTERS[at];
        return (
          <p key={at}>
            <b class="square">{letter}</b> {side} {verb}{' '}
            {hasMarkedPeers(partition, names.length) && (
              <b class="diamond">{letter && `${letter}′`}</b>
            )}{' '}
            {otherSide}
          </p>
        );
      })}
      {others.length > 0 && <p>{others.join('; ')}</p>}
    </div>
  );
}
