export {
  integerText,
  isName,
  numberList,
  parseDecimal,
  rejectText,
  required,
} from './environment-text.ts';
export { parseQuantity } from './quantity.ts';
export {
  byName,
  createListSchema,
  createMapSchema,
  isList,
  orOne,
  type Rule,
  UNCOMPILED,
  VALIDATIONS,
  withRules,
} from './schema.ts';
