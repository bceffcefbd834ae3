import { MEASURES, type Strategy } from 'gossip/strategies';

/** Imports a value from the package, where most strategies import only types. */
export default {
  summary: 'every neighbor alike',
  parameters: {},
  measures: [MEASURES[0]],
  weigh: (view, _parameters, weights) => void weights.fill(1, 0, view.degree),
} satisfies Strategy;
