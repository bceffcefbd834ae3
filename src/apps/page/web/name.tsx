import { type Title, titleText } from './simulation-titles.ts';

/**
 * A name from user input. A long name is truncated, with the full text as tooltip. Right-to-left names do not affect
 * the text around them.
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
