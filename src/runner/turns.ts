/** The limit on turns in progress, so that exchanges on a busy machine keep their deadline. */
const MAX_OVERLAP = 32;

/**
 * Takes the turns of a round, with the same result as one after the other. If all partners are known, turns that share
 * no node overlap. After a failure, it throws once the other turns have ended, so that none reaches into the next run.
 *
 * @param partners for each node, the index of its partner, if that is known
 */
export async function takeTurns(
  partners: readonly (number | undefined)[],
  takeTurn: (node: number) => Promise<void>,
): Promise<void> {
  const overlap = partners.includes(undefined) ? 1 : MAX_OVERLAP;
  const turns: Promise<void>[] = [];
  /** For each node, the latest turn that it takes part in. */
  const latest: Promise<void>[] = [];
  for (const [node, partner = node] of partners.entries()) {
    const before = [latest[node], latest[partner], turns[node - overlap]];
    turns[node] = Promise.all(before).then(() => takeTurn(node));
    latest[node] = turns[node];
    latest[partner] = turns[node];
  }
  await Promise.allSettled(turns);
  await Promise.all(turns);
}
