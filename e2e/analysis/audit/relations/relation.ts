import type { Client } from '../client.ts';
import type { Random } from '../random.ts';

/** Something that must hold between answers, whatever the right answers are. */
export interface Relation {
  readonly claim: string;
  /** Draws a request, and returns whether it put the claim to the test. Throws if the claim is false. */
  test(client: Client, random: Random): Promise<boolean>;
}
