import { FIRST_WEIGHT } from '../lib/constants.ts';

export default {
  summary: 'the first neighbor weighs more than the others',
  parameters: {},
  measures: [],
  weigh(view, _, out) {
    for (let k = 0; k < view.degree; k++) out[k] = k === 0 ? FIRST_WEIGHT : 1;
  },
};
