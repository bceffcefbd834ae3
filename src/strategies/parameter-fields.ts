/** The strategy parameters that every Simulation has as fields, outside of `parameters`. */
export const PARAMETER_FIELDS: readonly string[] = [
  'factor',
  'priorPartnerFactor',
  'weightingParamA',
  'favor',
];
