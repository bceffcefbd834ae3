export type { Layout } from './layout.ts';
export { createPictures, type Pictures } from './pictures.ts';
