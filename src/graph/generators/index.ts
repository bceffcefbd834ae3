export { CONNECT, type Connect } from './connect.ts';
export { complete } from './families/complete.ts';
export { FAMILIES } from './families/index.ts';
export { randomRegular } from './families/random-regular.ts';
export { ring } from './families/ring.ts';
export { star } from './families/star.ts';
export type { Family, Size } from './family.ts';
export {
  checkParameters,
  describe,
  type FamilyParameters,
  familyNamed,
  type GraphNaming,
  type GraphRequest,
  generate,
  makeAgain,
  nameOf,
  sizeOf,
} from './generate.ts';
export { MOST_EDGES, type ParameterType, traitsOf } from './parameters.ts';
export { generateSpec, requestFrom } from './spec.ts';
