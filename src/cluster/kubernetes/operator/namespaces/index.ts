export { playedNamespaces } from './played-namespaces.ts';
