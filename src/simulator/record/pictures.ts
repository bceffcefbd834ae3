import pLimit from 'p-limit';
import type { Message } from '../../base/errors/index.ts';
import { adjacencyText, type GraphSource } from '../../graph/index.ts';
import type { Storage } from '../../storage/index.ts';
import { termOf } from '../model/setting-texts.ts';
import type { Goal } from '../pictures/coloring.ts';
import { maxPicturedRounds, tooManyRounds } from '../pictures/limits.ts';
import type { Pictures } from '../pictures/pictures.ts';
import type { OpenStage } from '../pictures/stage.ts';
import type { RecordedRounds } from './history.ts';
import type { RecordedExecution } from './recorded-execution.ts';

/** Draws runs on one graph and stores the pictures. */
export interface Drawer {
  draw(recorded: RecordedExecution, run: number, rounds: RecordedRounds): Promise<void>;
}

/** Settings of a drawer. */
export interface DrawerSettings {
  readonly storage: Storage;
  readonly source: Pick<GraphSource, 'name' | 'graph' | 'adjacencyText'>;
  /** The community of each node; null if the algorithm does not use communities. */
  readonly communities: ArrayLike<number> | null;
  readonly goal: Goal;
  /** The version of Gossip that started the simulation, which its GEXF files name. */
  readonly version: string;
  /** The simulation's timestamp, YYYY-MM-DD-HH-MM-SS. */
  readonly timestamp: string;
  /** Present if other threads draw the GIF and PNG files. */
  readonly openStage?: OpenStage;
  readonly signal: AbortSignal;
  readonly notice: (text: Message) => void;
}

/**
 * Creates a drawer for the runs on a graph. Returns null if the graph is too large to draw, which planning has already
 * warned about.
 */
export async function createDrawer(settings: DrawerSettings): Promise<Drawer | null> {
  const { storage, source, communities, goal, version, timestamp, signal, notice } = settings;
  const { name, graph } = source;
  if (maxPicturedRounds(graph) === 0) return null;
  // Loaded on demand, since simulations without pictures do not need it.
  const { createPictures } = await import('../pictures/pictures.ts');
  const pictures: Pictures = createPictures(
    {
      graph,
      adjacencyText: source.adjacencyText ?? adjacencyText(graph),
      communities,
      date: timestamp.slice(0, 'YYYY-MM-DD'.length),
      creator: `gossip ${version}`,
    },
    settings.openStage,
  );

  async function drawOne(
    recorded: RecordedExecution,
    run: number,
    { valuesByRound: values }: RecordedRounds,
  ): Promise<void> {
    if (values === null) return notice(tooManyRounds(name, graph));
    const pictured = {
      place: { ...recorded.place, run },
      caption: formatCaption(recorded, run),
      values,
      goal,
    };
    for await (const { key, content, contentType } of pictures.of(pictured, signal)) {
      await storage.put(key, content, { contentType });
    }
  }

  // In this thread, runs are drawn one after the other, so that each is finished and stored early.
  const limit = pLimit(settings.openStage ? Infinity : 1);
  return { draw: (...run) => limit(drawOne, ...run) };
}

/** Returns a caption such as "karate · weighted_factor · factor 1.5 · run 3". */
function formatCaption({ place, configured }: RecordedExecution, run: number): string {
  const parts = [place.graph, configured.algorithm];
  const { factor, priorPartnerFactor, weightingParamA } = configured;
  for (const [name, value] of Object.entries({ factor, priorPartnerFactor, weightingParamA })) {
    if (value != null) parts.push(`${termOf(name) ?? name} ${value}`);
  }
  if (place.repetitions > 1) parts.push(`run ${run}`);
  return parts.join(' · ');
}
