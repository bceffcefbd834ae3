import type Sigma from 'sigma';
import { NodeProgram, type NodeProgramType, type ProgramInfo } from 'sigma/rendering';
import type { NodeDisplayData, RenderParams } from 'sigma/types';
import type { Color } from '../../../../simulator/pictures/colors.ts';
import { hasNode } from '../../replay/affected.ts';
import type { NodeColors } from './colors.ts';
import { hasShade, JUST_NOW, type Paint } from './paint.ts';

/** The appearance of a graph's nodes. Changes to these fields take effect the next time the nodes are drawn. */
export interface DiscStyle {
  paint: Paint;
  colors: NodeColors;
  /** The background color around nodes. Its components range from 0 to 255. */
  ground: Color;
}

/** A WebGL program that draws the nodes, and a function that redraws the nodes without the rest of the graph. */
export interface DiscProgram {
  readonly programClass: NodeProgramType;
  /** Redraws the nodes with their current appearance. Edges and labels are not redrawn. */
  repaint(): void;
}

/** Adds the node's index to its attributes in sigma, the graph renderer. */
export interface DiscData {
  readonly node: number;
}

const UNIFORMS = ['u_matrix', 'u_pixels', 'u_news', 'u_edge', 'u_ground'] as const;
/**
 * The byte offset of a node's fill within its vertex data. The fill consists of three RGB bytes and a style byte, and
 * follows the three floats for x, y and size.
 */
const FILL = 12;
/** The node styles, as encoded in the last (alpha) byte of the fill. */
const STYLE = { outlined: 0, hollow: 84, solid: 168, haloed: 252 };
/** The node shapes. They are encoded in the two lowest bits of the fill's alpha byte, which also holds the style. */
const SHAPE = { square: 1, cross: 2 };

// Distances in the shaders are multiples of the node's radius. A ring in the background color, which separates a node
// from its edges, extends to 1.14. The halo of a node that has just received the final value extends to 1.8.
const VERTEX_SHADER = /* glsl */ `
attribute vec4 a_fill;
attribute vec2 a_position;
attribute float a_size;
uniform mat3 u_matrix;
uniform float u_pixels;
varying vec4 v_fill;
varying float v_end;
varying float v_pixel;
varying float v_shape;
void main() {
  v_shape = mod(floor(a_fill.a * 255.0 + 0.5), 4.0);
  float radius = a_size * u_pixels;
  v_end = a_fill.a > 0.9 ? 1.8 : 1.14;
  gl_Position = vec4((u_matrix * vec3(a_position, 1)).xy, 0, 1);
  gl_PointSize = 2.0 * (radius * v_end + 1.0);
  v_pixel = 1.0 / radius;
  v_fill = a_fill;
}`;

const FRAGMENT_SHADER = /* glsl */ `
precision highp float;
uniform vec3 u_news;
uniform vec3 u_edge;
uniform vec3 u_ground;
varying vec4 v_fill;
varying float v_end;
varying float v_pixel;
varying float v_shape;
void main(void) {
  vec2 at = 2.0 * (v_end + v_pixel) * abs(gl_PointCoord - 0.5);
  float away = abs(v_shape - 1.0) < 0.5 ? 1.08 * max(at.x, at.y) : length(at);
  // Borders are antialiased over the width of a pixel.
  float soft = 0.7 * v_pixel;
  vec3 color = v_fill.rgb;
  if (v_shape > 1.5) {
    float beside = smoothstep(0.2 - soft, 0.2 + soft, 0.707 * abs(at.x - at.y));
    color = mix(v_fill.a < 0.5 ? u_edge : color, u_ground, beside);
  } else if (v_fill.a < 0.5 && v_pixel < 0.3) {
    // Nodes without the final value get an outline if they are large enough.
    float inner = 1.0 - max(1.6 * v_pixel, 0.12);
    vec3 inside = v_fill.a > 0.2 ? u_ground : color;
    vec3 outline = v_fill.a > 0.2 ? u_edge : mix(color, u_edge, 0.6);
    color = mix(inside, outline, smoothstep(inner - soft, inner + soft, away));
  }
  color = mix(color, u_ground, smoothstep(1.0 - soft, 1.0 + soft, away));
  float alpha = 1.0 - smoothstep(1.14 - soft, 1.14 + soft, away);
  if (v_fill.a > 0.9) {
    float halo = 0.45 * (1.0 - smoothstep(1.2, 1.8, away));
    color = mix(color, u_news, 1.0 - alpha);
    alpha = max(alpha, halo);
  }
  gl_FragColor = vec4(color, 1.0) * alpha;
}`;

/**
 * Creates a node program for sigma. Each node's data must contain its node index as `node`, and the nodes must be in
 * ascending order.
 */
export function createDiscProgram(style: DiscStyle): DiscProgram {
  const drawn = new Set<Discs>();

  class Discs extends NodeProgram<(typeof UNIFORMS)[number]> {
    #bytes: Uint8Array = new Uint8Array();
    #nodes = 0;

    constructor(gl: WebGLRenderingContext, _pickingBuffer: unknown, renderer: Sigma) {
      // Pass no picking buffer. Sigma would read pixels back from that buffer to find the node under the pointer, which
      // is slow without a GPU.
      super(gl, null, renderer);
      drawn.add(this);
    }

    getDefinition() {
      const { FLOAT, UNSIGNED_BYTE, POINTS } = WebGLRenderingContext;
      const color = { size: 4, type: UNSIGNED_BYTE, normalized: true };
      return {
        VERTICES: 1,
        VERTEX_SHADER_SOURCE: VERTEX_SHADER,
        FRAGMENT_SHADER_SOURCE: FRAGMENT_SHADER,
        METHOD: POINTS,
        UNIFORMS,
        ATTRIBUTES: [
          { name: 'a_position', size: 2, type: FLOAT },
          { name: 'a_size', size: 1, type: FLOAT },
          { name: 'a_fill', ...color },
        ],
      };
    }

    override reallocate(capacity: number) {
      super.reallocate(capacity);
      this.#bytes = new Uint8Array(this.array.buffer);
      this.#nodes = capacity;
    }

    processVisibleItem(_id: number, start: number, data: NodeDisplayData) {
      const { node } = data as unknown as DiscData;
      this.array[start] = data.x;
      this.array[start + 1] = data.y;
      this.array[start + 2] = data.size;
      this.#fill(node, 4 * start);
    }

    /**
     * Writes a node's fill as four separate bytes instead of packing them into one float. The bytes of some colors
     * would form a NaN, and JavaScript does not guarantee to preserve the bits of a NaN.
     */
    #fill(node: number, start: number) {
      const { paint, colors } = style;
      const bytes = this.#bytes;
      const held = paint.held[node];
      const isShaded = hasShade(paint, node);
      if (held > 0 || !isShaded) {
        const color =
          held === JUST_NOW ? colors.news : held > 0 ? colors.informed : colors.uninformed;
        bytes[start + FILL] = color[0];
        bytes[start + FILL + 1] = color[1];
        bytes[start + FILL + 2] = color[2];
      } else {
        const shade = 3 * paint.shades[node];
        bytes[start + FILL] = colors.shades[shade];
        bytes[start + FILL + 1] = colors.shades[shade + 1];
        bytes[start + FILL + 2] = colors.shades[shade + 2];
      }
      bytes[start + FILL + 3] =
        held === JUST_NOW
          ? STYLE.haloed
          : held > 0
            ? STYLE.solid
            : isShaded
              ? STYLE.outlined
              : STYLE.hollow;
      if (hasNode(paint.affected?.down, node)) bytes[start + FILL + 3] += SHAPE.cross;
      else if (hasNode(paint.affected?.cutOff, node)) bytes[start + FILL + 3] += SHAPE.square;
    }

    setUniforms(params: RenderParams, { gl, uniformLocations: at }: ProgramInfo) {
      gl.uniform1f(at.u_pixels, params.pixelRatio / params.sizeRatio);
      gl.uniformMatrix3fv(at.u_matrix, false, params.matrix);
      gl.uniform3fv(at.u_news, normalizeColor(style.colors.news));
      gl.uniform3fv(at.u_edge, normalizeColor(style.colors.edge));
      gl.uniform3fv(at.u_ground, normalizeColor(style.ground));
    }

    repaint() {
      const stride = 4 * this.STRIDE;
      for (let node = 0; node < this.#nodes; node++) this.#fill(node, node * stride);
      const params = this.renderer.getRenderParams();
      const { gl } = this.normalProgram;
      gl.bindFramebuffer(gl.FRAMEBUFFER, null);
      gl.clear(gl.COLOR_BUFFER_BIT);
      gl.viewport(0, 0, params.width * params.pixelRatio, params.height * params.pixelRatio);
      this.bindProgram(this.normalProgram);
      this.renderProgram(params, this.normalProgram);
      this.unbindProgram(this.normalProgram);
    }

    override kill() {
      drawn.delete(this);
      super.kill();
    }
  }

  return {
    programClass: Discs as unknown as NodeProgramType,
    repaint: () => {
      for (const discs of drawn) discs.repaint();
    },
  };
}

/** A node program that draws nothing. It replaces sigma's program for hovered nodes, which would show stale colors. */
export const NoDiscs = class {
  drawLabel: undefined;
  drawHover: undefined;
  kill() {}
  reallocate() {}
  process() {}
  render() {}
} as unknown as NodeProgramType;

function normalizeColor(color: readonly number[]): number[] {
  return color.map((part) => part / 255);
}
