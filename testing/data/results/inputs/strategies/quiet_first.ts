/** Prefers neighbors that have few neighbors themselves. */
export default {
  summary: 'a neighbor weighs 1 / (its number of neighbors ^ power)',
  parameters: {
    power: { type: 'number', description: 'how strongly', default: 1, minimum: 0, maximum: 10 },
  },
  measures: ['degree'],
  weigh(
    view: { degree: number; measures: { degree: Float64Array } },
    { power }: { power: number },
    out: Float64Array,
  ) {
    for (let k = 0; k < view.degree; k++) out[k] = view.measures.degree[k] ** -power;
  },
};
