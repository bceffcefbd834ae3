import { useConnection } from '../../calls/connection.ts';
import { placeLink } from '../../place.ts';
import { TITLES } from './titles.ts';
import './links.css';

/**
 * Links to the predefined questions of the Questions view. Renders nothing in an exported page, which does not have
 * that view.
 */
export function QuestionLinks() {
  if (useConnection().state === 'none') return null;
  return (
    <p class="question-links">
      <span class="quiet">Answered in your browser:</span>
      {Object.entries(TITLES).map(([question, title]) => (
        <a key={question} href={placeLink('ask', { question })}>
          {title}
        </a>
      ))}
    </p>
  );
}
