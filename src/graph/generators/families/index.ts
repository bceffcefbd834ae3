import type { Family } from '../family.ts';
import barabasiAlbert from './barabasi-albert.ts';
import chungLu from './chung-lu.ts';
import farz from './communities/farz.ts';
import fixedPopularity from './communities/fixed-popularity.ts';
import lfr from './communities/lfr.ts';
import randomModular from './communities/random-modular.ts';
import simplePopularity from './communities/simple-popularity.ts';
import stochasticBlock from './communities/stochastic-block.ts';
import complete from './complete.ts';
import configuration from './configuration.ts';
import erdosRenyi from './erdos-renyi.ts';
import grid from './grid.ts';
import holmeKim from './holme-kim.ts';
import hyperbolic from './hyperbolic.ts';
import hypercube from './hypercube.ts';
import newmanWatts from './newman-watts.ts';
import path from './path.ts';
import randomGeometric from './random-geometric.ts';
import randomRegular from './random-regular.ts';
import ring from './ring.ts';
import scaleFree from './scale-free.ts';
import star from './star.ts';
import tree from './tree.ts';
import wattsStrogatz from './watts-strogatz.ts';

/** The families of graphs, by name. */
export const FAMILIES: Readonly<Record<string, Family>> = {
  'barabasi-albert': barabasiAlbert,
  'chung-lu': chungLu,
  complete,
  configuration,
  'erdos-renyi': erdosRenyi,
  grid,
  'holme-kim': holmeKim,
  hyperbolic,
  hypercube,
  'newman-watts': newmanWatts,
  path,
  'random-geometric': randomGeometric,
  'random-regular': randomRegular,
  ring,
  'scale-free': scaleFree,
  star,
  tree,
  farz,
  'fixed-popularity': fixedPopularity,
  lfr,
  'random-modular': randomModular,
  'simple-popularity': simplePopularity,
  'stochastic-block': stochasticBlock,
  'watts-strogatz': wattsStrogatz,
};
