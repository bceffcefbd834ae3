import { tellValues } from './values.ts';

/** The initiator tells its value. Demers et al., "Epidemic algorithms for replicated database maintenance", 1987. */
export default tellValues('a node tells its partner its value', 'initiator');
