export { CONNECT, type Connect } from './connect.ts';
export { complete, default as completeFamily } from './families/complete.ts';
export { FAMILIES } from './families/index.ts';
export { default as randomRegularFamily, randomRegular } from './families/random-regular.ts';
export { ring } from './families/ring.ts';
export { star } from './families/star.ts';
export type { Family, Size } from './family.ts';
export {
  checkParameters,
  defaultGraphName,
  estimateGraphSize,
  type FamilyParameters,
  type GraphNaming,
  type GraphRequest,
  generate,
  generateSource,
  getFamily,
  regenerate,
  toGraphSource,
} from './generate.ts';
export { getParameterTraits, MAX_EDGES, type ParameterType } from './parameters.ts';
export { generateSpec, requestFrom } from './spec.ts';
