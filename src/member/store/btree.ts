import sorted from 'sorted-btree';

/** The package is CommonJS, so its default export is one level down. */
export const BTree = sorted.default;
