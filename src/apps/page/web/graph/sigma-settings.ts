import { EdgeLineProgram, EdgeRectangleProgram } from 'sigma/rendering';
import type { Settings } from 'sigma/settings';
import type { Theme } from './theme.ts';

/** Above this number, edges are thin lines, since wider ones are slow without a GPU. */
const MANY_EDGES = 600;
/** Above this number, edges are hidden while the camera moves. */
const TOO_MANY_EDGES = 20_000;

/** Returns sigma's settings for a graph of this size, without the theme's. */
export function sigmaSettings(edges: number): Partial<Settings> {
  return {
    allowInvalidContainer: true,
    defaultNodeType: 'disc',
    defaultEdgeType: 'edge',
    edgeProgramClasses: { edge: edges > MANY_EDGES ? EdgeLineProgram : EdgeRectangleProgram },
    defaultDrawNodeHover: () => {},
    renderLabels: false,
    hideEdgesOnMove: edges > TOO_MANY_EDGES,
    minCameraRatio: 0.02,
    maxCameraRatio: 4,
    stagePadding: 28,
    minEdgeThickness: 1.5,
    zoomingRatio: 1.4,
  };
}

/** Returns sigma's settings for a theme. The more edges, the paler they are. */
export function themeSettings(edges: number, { line }: Theme): Partial<Settings> {
  const opacity = edges <= MANY_EDGES ? 0.8 : Math.max(0.03, 8 / Math.sqrt(edges));
  // Sigma blends premultiplied colors.
  const parts = line.map((part) => Math.round(part * opacity));
  return {
    defaultEdgeColor: `rgba(${parts.join(', ')}, ${opacity.toFixed(3)})`,
  };
}
