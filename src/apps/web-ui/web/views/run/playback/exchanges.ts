import { useEffect, useReducer, useRef } from 'preact/hooks';
import type { Fate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type { GetExchangesResponse } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../../calls/client.ts';
import { useConnection } from '../../../calls/connection.ts';
import type { HistoryPlace, LoadedHistory } from '../../../calls/history.ts';
import { retrying } from '../../../calls/retrying.ts';
import { errorText } from '../../../calls/use-request.ts';
import { formatNumber } from '../../../charts/axis.ts';
import { describeLoss } from '../words.ts';

/** The exchanges of a round, in order. */
export type Exchanges = Omit<GetExchangesResponse, '$typeName'>;

/** An exchange, with the values of its two nodes. */
export interface Exchange {
  readonly initiator: number;
  readonly partner: number;
  readonly before: readonly [initiator: number, partner: number];
  readonly after: readonly [initiator: number, partner: number];
  /** Whether a message of the exchange was lost. Present only with simulated faults. */
  readonly fate?: Fate;
}

/** Returns the exchange at a zero-based index. */
export function exchangeAt(exchanges: Exchanges, index: number): Exchange {
  return {
    initiator: exchanges.initiators[index],
    partner: exchanges.partners[index],
    before: [exchanges.initiatorsBefore[index], exchanges.partnersBefore[index]],
    after: [exchanges.initiatorsAfter[index], exchanges.partnersAfter[index]],
    fate: exchanges.fates[index],
  };
}

/** Applies the first `count` exchanges to the values of the nodes. */
export function applyExchanges(values: Float64Array, exchanges: Exchanges, count: number): void {
  for (let index = 0; index < count; index++) {
    values[exchanges.initiators[index]] = exchanges.initiatorsAfter[index];
    values[exchanges.partners[index]] = exchanges.partnersAfter[index];
  }
}

/**
 * Describes an exchange: "12 asked 33: 7 and 2 → 2", or "12 asked 33: only 33 knows → both know".
 *
 * @param atOnce whether all exchanges of a round take effect at the end of the round
 * @param rumor the numeric value that marks a node as knowing the rumor, or null if the run does not spread a rumor
 */
export function exchangeText(
  { initiator, partner, before, after, fate }: Exchange,
  names: readonly string[],
  atOnce: boolean,
  rumor: number | null = null,
  verb = 'asked',
): string {
  const pair = [names[initiator], names[partner]];
  const when = atOnce ? ' at the end of the round' : '';
  const describe = (change: string) => `${pair.join(` ${verb} `)}: ${change}${describeLoss(fate)}`;
  if (rumor === null) {
    const result = [...new Set(after.map(formatNumber))].join(' and ');
    return describe(`${before.map(formatNumber).join(' and ')} → ${result}${when}`);
  }
  const [from, to] = [before, after].map((values) => {
    const knowing = pair.filter((_, end) => values[end] === rumor);
    return ['neither knows', `only ${knowing[0]} knows`, 'both know'][knowing.length];
  });
  return describe(from === to ? from : `${from} → ${to}${when}`);
}

/** The exchanges of the requested rounds. */
export interface LoadedExchanges {
  /** Returns the exchanges of a round, or undefined if they are not loaded yet. */
  of(round: number): Exchanges | undefined;
  /** Number of loaded rounds. */
  readonly size: number;
  /** The error message, if the exchanges could not be loaded. */
  readonly problem: string | undefined;
}

/** Maximum number of rounds whose exchanges are cached. */
const MAX_ROUNDS = 64;
/** Approximate maximum number of exchanges in the cache. */
const MAX_EXCHANGES = 1_000_000;
/** If a run has at most this many exchanges, all of its rounds are loaded at once. */
const FEW_EXCHANGES = 5000;
/**
 * The debounce delay before a round is requested, in milliseconds. It avoids a request for every round while the user
 * scrubs.
 */
const DEBOUNCE_MS = 80;

/**
 * Requests the exchanges of `round` and the next two rounds, or of all rounds if the run is short. Requests nothing if
 * `round` is null.
 */
export function useExchangesNear(
  place: HistoryPlace,
  { decoder, isWhole }: LoadedHistory,
  round: number | null,
): LoadedExchanges {
  const nodes = decoder.beginning?.nodes ?? 0;
  const last = decoder.rounds.at(-1)?.round ?? 0;
  const isFew = last <= MAX_ROUNDS && last * nodes <= FEW_EXCHANGES;
  const near = isFew
    ? Array.from({ length: last }, (_, index) => index + 1)
    : [round ?? 0, (round ?? 0) + 1, (round ?? 0) + 2].filter(
        (candidate) => candidate >= 1 && candidate <= last,
      );
  return useExchanges(place, isWhole && round !== null ? near : []);
}

/** Requests the exchanges of the given rounds of a run, and caches the most recently loaded rounds. */
function useExchanges(place: HistoryPlace, rounds: readonly number[]): LoadedExchanges {
  const client = useClient();
  const { version } = useConnection();
  const { folder, graph, execution, run } = place;
  const key = JSON.stringify([folder, graph, execution, run]);
  const [, draw] = useReducer((count: number) => count + 1, 0);
  const cache = useRef<ExchangeCache>({ key, rounds: new Map(), problem: undefined });
  if (cache.current.key !== key) cache.current = { key, rounds: new Map(), problem: undefined };
  const here = cache.current;
  const missing = rounds.filter((round) => !here.rounds.has(round));

  useEffect(() => {
    if (missing.length === 0) return;
    const controller = new AbortController();
    const { signal } = controller;
    const timer = setTimeout(() => void loadMissing(), here.rounds.size === 0 ? 0 : DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };

    async function loadMissing() {
      try {
        for (const round of missing) {
          const request = { place: { folder, graph, execution, run }, round };
          const answer = await retrying((each) => client.getExchanges(request, { signal: each }), {
            signal,
          });
          here.rounds.set(round, answer);
          here.problem = undefined;
          const maxRounds = Math.min(MAX_ROUNDS, MAX_EXCHANGES / answer.initiators.length);
          for (const old of here.rounds.keys()) {
            if (here.rounds.size > maxRounds && !rounds.includes(old)) here.rounds.delete(old);
          }
          draw(0);
        }
      } catch (error) {
        if (signal.aborted) return;
        here.problem = errorText(error);
        draw(0);
      }
    }
  }, [client, version, key, missing.join(' ')]);

  const { rounds: loaded, problem } = here;
  return { of: (round) => loaded.get(round), size: loaded.size, problem };
}

interface ExchangeCache {
  readonly key: string;
  readonly rounds: Map<number, Exchanges>;
  problem: string | undefined;
}
