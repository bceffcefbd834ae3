import { tellValues } from './values.ts';

/** Both nodes tell each other their value. Demers et al., "Epidemic algorithms for replicated database maintenance", 1987. */
export default tellValues('both nodes tell each other their value', 'both');
