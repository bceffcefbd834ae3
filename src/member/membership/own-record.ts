/** Announces this node, and refutes what others have written about it. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import type { Parts } from '../parts.ts';
import type { MemberSettings } from '../settings.ts';
import { isLapse, MEMBER_PREFIX } from '../store/write.ts';
import { MAX_MEMBERS } from './membership.ts';
import { formatRecord, isVerdict, parseRecord } from './record.ts';
import type { Relay } from './relay.ts';
import type { Ring, RingMember } from './ring.ts';

export interface OwnRecord {
  isAnnounced(): boolean;
  /**
   * Writes the record unless it is current. It is called after contacts, when this node knows the members.
   *
   * @param sponsor passes a first announcement on. It knows more members, and gathers those that join at once
   */
  announce(sponsor?: RingMember): void;
  /** Makes the next announcement a new write, which shows the others that this node is back. */
  expire(): void;
  withdraw(): void;
}

export function createOwnRecord(
  { store, wire, list }: Parts,
  ring: Ring,
  relay: Relay,
  { name, nameOption, log }: MemberSettings,
): OwnRecord {
  const key = MEMBER_PREFIX + name;
  let status: 'new' | 'member' | 'left' = 'new';
  /** The contact in its record, while that is the winning write. */
  let announced: string | undefined;
  /** The origin of the latest write that gave this node's name another address. */
  let rival: number | undefined;

  function write(value?: string, sponsor?: RingMember): void {
    relay.publish(store.write(key, value), sponsor);
  }

  function announce(sponsor?: RingMember): void {
    const contact = wire.contact();
    if (contact === undefined || contact === announced || status === 'left') return;
    if (
      status === 'new' &&
      !store.slots.get(key)?.write.value &&
      ring.members.length > MAX_MEMBERS
    ) {
      log(
        `the cluster already has ${MAX_MEMBERS} members, so none calls this node: stop one, or start a second cluster`,
      );
      return;
    }
    write(formatRecord(contact, list.self()), status === 'new' ? sponsor : undefined);
    announced = contact;
    status = 'member';
  }

  /** An earlier start of this node may have had another address, but it cannot write again. */
  function noteRival(write: Write): void {
    if (status !== 'member' || parseRecord(write)?.contact === wire.contact()) return;
    if (rival === write.origin)
      log(`another member has the same name: give each its own ${nameOption('name')}`, {
        other: write.value,
      });
    rival = write.origin;
  }

  function expire(): void {
    announced = undefined;
  }

  store.subscribe((slot, replaced) => {
    const { write } = slot;
    if (write.key !== key || (write.origin === wire.origin && !isLapse(slot, replaced))) return;
    expire();
    if (write.value !== undefined && !isVerdict(write)) noteRival(write);
  });
  let { tags } = list.self();
  list.watch((change) => {
    if (change.name !== name || change.tags === tags) return;
    tags = change.tags;
    expire();
    if (status === 'member') queueMicrotask(announce);
  });
  return {
    announce,
    expire,
    isAnnounced: () => status === 'member',
    withdraw() {
      if (status === 'member') write();
      status = 'left';
    },
  };
}
