import { createValueProtocol } from './values.ts';

/**
 * The partner sends its value to the initiator. Demers et al., "Epidemic algorithms for replicated database
 * maintenance", 1987.
 */
export default createValueProtocol('a node requests the value of its partner', 'partner');
