import type Sigma from 'sigma';

/** A canvas above or below the nodes, in pixels of the page. */
export interface Layer {
  readonly context: CanvasRenderingContext2D;
  /** Clears the layer and draws on it; null: it stays empty and costs nothing. */
  draw(drawing: ((context: CanvasRenderingContext2D) => void) | null): void;
}

/** Adds a canvas to a drawn graph. It follows the size of the graph. */
export function createLayer(
  renderer: Sigma,
  id: string,
  where: { readonly beforeLayer: string } | { readonly afterLayer: string },
): Layer {
  const canvas = renderer.createCanvas(id, where);
  const context = canvas.getContext('2d')!;
  const fit = () => {
    const { width, height } = renderer.getDimensions();
    canvas.width = width * devicePixelRatio;
    canvas.height = height * devicePixelRatio;
    Object.assign(canvas.style, { width: `${width}px`, height: `${height}px` });
  };
  fit();
  renderer.on('resize', fit);
  return {
    context,
    draw(drawing) {
      // The browser blends all visible layers in every frame, which is slow without a GPU.
      canvas.classList.toggle('empty', drawing === null);
      if (drawing === null) return;
      const { width, height } = renderer.getDimensions();
      const ratio = canvas.width / Math.max(1, width);
      context.setTransform(ratio, 0, 0, ratio, 0, 0);
      context.clearRect(0, 0, width, height);
      drawing(context);
    },
  };
}
