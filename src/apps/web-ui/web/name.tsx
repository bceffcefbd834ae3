import { type Title, titleText } from './simulation-titles.ts';

/**
 * Shows a user-supplied name. A long name is truncated, and its full text is shown as a tooltip. The name is wrapped in
 * `bdi`, so that right-to-left text does not reorder the text around it.
 */
export function Name({ text }: { text: string }) {
  return (
    <bdi class="name" title={text}>
      {text}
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
