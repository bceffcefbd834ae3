import type { ComponentChildren } from 'preact';

/** A scrollable box for wide content, which the keyboard can scroll too. */
export function Scroll({
  label,
  isTall = false,
  children,
}: {
  label: string;
  /** Whether it has a limited height and scrolls vertically too. */
  isTall?: boolean;
  children: ComponentChildren;
}) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable areas must be reachable by keyboard
    <section class={isTall ? 'scroll tall' : 'scroll'} aria-label={label} tabIndex={0}>
      {children}
    </section>
  );
}
