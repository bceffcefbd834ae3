export { withAttributes } from './attributes.ts';
export { readCommunities } from './read-communities.ts';
