import { shortenName } from '../../../base/text/index.ts';
import { type Title, titleText } from './simulation-titles.ts';

/**
 * Shows a user-supplied name. A long name wraps. Beyond `maxLength`, it is drawn shortened, but its text stays whole
 * for screen readers and for copying. The name is wrapped in `bdi`, so that right-to-left text does not reorder the text
 * around it.
 */
export function Name({ text, maxLength = 200 }: { text: string; maxLength?: number }) {
  return (
    <bdi class="name" title={text}>
      {text.length <= maxLength ? (
        text
      ) : (
        <>
          <span aria-hidden="true" data-short={shortenName(text, maxLength)} />
          <span class="unseen">{text}</span>
        </>
      )}
    </bdi>
  );
}

/** The title of a simulation, with its details in a lighter font. */
export function TitleLine({ title, graph = '' }: { title: Title; graph?: string }) {
  return (
    <span class="title-line" title={titleText(title, graph)}>
      <bdi>{titleText({ ...title, details: [] }, graph)}</bdi>
      {title.details.map((detail) => (
        <span key={detail}>
          {' · '}
          <bdi>{detail}</bdi>
        </span>
      ))}
    </span>
  );
}
