import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';

type Triple = readonly number[];

/** Matrices that simulate color blindness, from Machado, Oliveira and Fernandes (2009). */
const VISIONS: Readonly<Record<string, readonly Triple[]>> = {
  all: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
};

const sumProducts = (a: Triple, b: Triple): number =>
  a.reduce((sum, x, i) => sum + x * (b[i] ?? 0), 0);

/** Converts an sRGB hex color to linear RGB. */
const toLinearRgb = (hex: string): Triple =>
  [1, 3, 5].map((at) => {
    const part = Number.parseInt(hex.slice(at, at + 2), 16) / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });

const luminance = (light: Triple): number => sumProducts([0.2126, 0.7152, 0.0722], light);

/** Converts to CIELAB, where distance approximates perceived difference. */
function toLab(light: Triple): Triple {
  const root = (t: number): number => (t > 0.008856 ? Math.cbrt(t) : 7.787 * t + 16 / 116);
  const x = root(sumProducts([0.4124, 0.3576, 0.1805], light) / 0.95047);
  const y = root(luminance(light));
  const z = root(sumProducts([0.0193, 0.1192, 0.9505], light) / 1.08883);
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

/** Returns the smallest perceived difference between two colors across all types of vision. */
function leastDifference(one: string, other: string): number {
  const differences = Object.values(VISIONS).map((rows) => {
    const [a = [], b = []] = [one, other].map((hex) =>
      toLab(rows.map((row) => Math.min(1, Math.max(0, sumProducts(row, toLinearRgb(hex)))))),
    );
    return Math.hypot(...a.map((x, i) => x - (b[i] ?? 0)));
  });
  return Math.min(...differences);
}

/** WCAG 2.2, §1.4.3. */
function contrast(one: string, other: string): number {
  const [low = 0, high = 0] = [one, other]
    .map((hex) => luminance(toLinearRgb(hex)))
    .toSorted((a, b) => a - b);
  return (high + 0.05) / (low + 0.05);
}

const CSS = fs.readFileSync(path.join(ROOT, 'grader/viewer/page/colors.css'), 'utf8');
const SCHEMES = ['light', 'dark'].map((scheme, i) => ({
  scheme,
  find: (name: string) =>
    [...CSS.matchAll(new RegExp(`--${name}: light-dark\\((.*), (.*)\\);`, 'g'))].map(
      (found) => found[i + 1] ?? '',
    ),
}));

describe.each(SCHEMES)('the $scheme theme', ({ find }) => {
  const hues = find('hue\\d');

  test('has hues that color-blind readers can distinguish, especially adjacent ones', () => {
    expect(hues).toHaveLength(6);
    for (const [i, one] of hues.entries())
      for (const [j, other] of hues.entries()) {
        if (i >= j) continue;
        const isNext = j === i + 1 || (i === 0 && j === hues.length - 1);
        expect(leastDifference(one, other), `${one} ${other}`).toBeGreaterThan(isNext ? 20 : 14);
      }
  });

  test('has enough contrast for all text', () => {
    const texts = ['ink', 'dim', 'wrong', 'done'].flatMap(find);
    const backs = ['back', 'raised'].flatMap(find);
    for (const hue of hues)
      for (const back of backs)
        expect(contrast(hue, back), `${hue} on ${back}`).toBeGreaterThan(4.5);
    for (const text of texts)
      for (const back of [...backs, ...['proof', 'chosen'].flatMap(find)])
        expect(contrast(text, back), `${text} on ${back}`).toBeGreaterThan(4.5);
  });
});
