/** Draws charts. This is a separate bundle because most pages don't need it. */
import uPlot from 'uplot';
import type { Curve } from '../run/run-experiment.ts';

export type DrawChart = (within: HTMLElement, curves: readonly Curve[]) => void;

const HEIGHT = 260;
const COLORS = ['--hue1', '--hue2', '--hue3'];

/** Draws a line chart that fills the container's width. The first series is the x-axis. */
const drawChart: DrawChart = (within, [across, ...curves]) => {
  const style = getComputedStyle(within);
  const color = (name: string): string => style.getPropertyValue(name);
  // Canvas doesn't support light-dark(), so have the browser compute the actual color.
  const resolve = (name: string): string => {
    within.style.color = color(name);
    const resolved = getComputedStyle(within).color;
    within.style.color = '';
    return resolved;
  };
  const [ink, edge] = [resolve('--dim'), resolve('--edge')];
  const axis = { stroke: ink, grid: { stroke: edge, width: 1 }, ticks: { stroke: edge } };
  const chart = new uPlot(
    {
      width: within.clientWidth,
      height: HEIGHT,
      legend: { live: false },
      scales: { x: { time: false }, y: { range: (_, __, max) => [0, max * 1.05] } },
      axes: [{ ...axis, label: across?.name ?? '', labelSize: 24 }, axis],
      series: [
        { label: across?.name ?? '' },
        ...curves.map(({ name }, i) => ({
          label: name,
          stroke: resolve(COLORS[i] ?? '--ink'),
          width: 2,
          points: { show: true },
        })),
      ],
    },
    [[...(across?.values ?? [])], ...curves.map(({ values }) => [...values])],
    within,
  );
  new ResizeObserver(() => chart.setSize({ width: within.clientWidth, height: HEIGHT })).observe(
    within,
  );
};

(globalThis as { drawChart?: DrawChart }).drawChart = drawChart;
