/** Asks witnesses about the members that an observer doubts. */
import { isClosed } from '../../transport/transport.ts';
import type { Calls } from '../calls.ts';
import { drawPeers } from '../peer.ts';
import type { NoteInit } from '../wire/seal.ts';
import type { Doubt } from './doubt.ts';
import type { Ring, RingMember } from './ring.ts';

const WITNESSES = 3;
/** A witness whose own port is closed is replaced at once, until so many have been asked. */
const MAX_WITNESSES = 12;

export function toChecks(doubts: readonly Doubt[]): NoteInit['checks'] {
  return doubts.map(({ member, id }) => ({ name: member.name, id }));
}

/**
 * Returns a function that asks random witnesses, and resolves when its calls have ended. They come from all zones,
 * because the way between two of those may be broken.
 *
 * @param onGone is called when a doubt has lost a witness
 */
export function createInquiry(
  calls: Calls,
  ring: Ring,
  onGone: (doubt: Doubt) => void,
): (doubts: Doubt[], known?: RingMember) => Promise<unknown> {
  async function askWitness(witness: RingMember, doubts: Doubt[]): Promise<void> {
    const others = doubts.filter(({ member }) => member !== witness);
    for (const { asked } of others) asked.add(witness.name);
    const outcome = await calls.probe(witness, { checks: toChecks(doubts) });
    if (outcome.kind === 'reply' && !outcome.message.note.leaving)
      for (const { answered } of others) answered.add(witness.name);
    if (isClosed(outcome)) await Promise.all(others.map((doubt) => replace(witness, doubt)));
  }

  async function replace(witness: RingMember, doubt: Doubt): Promise<void> {
    if (doubt.refused === undefined) return;
    doubt.gone.add(witness.name);
    onGone(doubt);
    if (doubt.asked.size >= MAX_WITNESSES || !ring.has(doubt.member)) return;
    const free = ring
      .successors()
      .filter((other) => other !== doubt.member && !doubt.asked.has(other.name));
    await Promise.all(drawPeers(free, 1).map((next) => askWitness(next, [doubt])));
  }

  return (doubts, known) => {
    const free = ring.successors().filter((other) => doubts.some(({ member }) => member !== other));
    const witnesses = new Set([
      ...free.filter((other) => other === known),
      ...drawPeers(free, WITNESSES),
    ]);
    return Promise.all([...witnesses].map((witness) => askWitness(witness, doubts)));
  };
}
