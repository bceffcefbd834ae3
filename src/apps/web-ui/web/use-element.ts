/** Hooks that follow an element. Each returns a value, and the `ref` to give to that element. */
import { useLayoutEffect, useState } from 'preact/hooks';

type SetElement = (element: HTMLElement | null) => void;

/** Follows the width of an element, in pixels. It is 0 until the element exists. */
export function useWidth(): [number, SetElement] {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    if (element === null) return;
    const measure = () => setWidth(element.clientWidth);
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, [element]);
  return [width, setElement];
}

/** Tells whether an element has been scrolled well into view, so that an animation does not end before it is seen. */
export function useSeen(): [boolean, SetElement] {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const [isSeen, setSeen] = useState(false);
  useLayoutEffect(() => {
    if (element === null) return;
    const observer = new IntersectionObserver(
      (entries) => setSeen((was) => was || entries.some((entry) => entry.isIntersecting)),
      { rootMargin: '0px 0px -40%' },
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, [element]);
  return [isSeen, setElement];
}
