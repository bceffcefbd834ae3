import { createValueProtocol } from './values.ts';

/**
 * The initiator sends its value to the partner. Demers et al., "Epidemic algorithms for replicated database
 * maintenance", 1987.
 */
export default createValueProtocol('a node sends its value to its partner', 'initiator');
