import { createValueProtocol } from './values.ts';

/**
 * Both nodes send each other their values. Demers et al., "Epidemic algorithms for replicated database maintenance",
 * 1987.
 */
export default createValueProtocol('both nodes send each other their value', 'both');
