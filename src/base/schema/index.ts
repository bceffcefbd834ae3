export {
  integerText,
  isName,
  nameList,
  numberList,
  refuse,
  required,
  shown,
} from './environment-text.ts';
export { quantityOf } from './quantity.ts';
export {
  byName,
  isList,
  listOf,
  mapOf,
  orOne,
  type Rule,
  UNCOMPILED,
  VALIDATIONS,
  withRules,
} from './schema.ts';
