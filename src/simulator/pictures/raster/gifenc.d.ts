/** Types for the parts of gifenc that we use. It is a CommonJS module, so its exports are the default import. */
declare module 'gifenc' {
  type Palette = readonly (readonly number[])[];

  interface FrameOptions {
    /** The palette of the first frame applies to all frames. */
    readonly palette?: Palette | undefined;
    /** Time until the next frame, in milliseconds. */
    readonly delay: number;
    readonly transparent?: boolean;
    readonly transparentIndex?: number;
    /** The GIF disposal method. 1 means that this frame stays visible, and the next frame is drawn over it. */
    readonly dispose?: number;
  }

  interface Encoder {
    /** `index` holds the palette index of each pixel. */
    writeFrame(index: Uint8Array, width: number, height: number, options: FrameOptions): void;
    finish(): void;
    bytes(): Uint8Array;
  }

  const gifenc: {
    GIFEncoder(): Encoder;
    /** Returns at most `count` colors that approximate the pixels. */
    quantize(pixels: Uint8Array, count: number): [number, number, number][];
    /** Returns the index of the nearest palette color for each pixel. */
    applyPalette(pixels: Uint8Array, palette: Palette): Uint8Array;
  };
  export default gifenc;
}
