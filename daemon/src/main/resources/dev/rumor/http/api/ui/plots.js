// The figures about broadcasts.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { WINDOW_MS, deliveries, isOutdated, missingMembers, rates, spreads, useCluster } from "./cluster.js";
import { formatDuration, number } from "./format.js";
import { Card, html } from "./widgets.js";

const MAX_ROWS = 10;
const RATE_MS = 5000;           // time span of an average rate
const HEIGHT = 150;
const LEFT = 52;
const BOTTOM = HEIGHT - 20;

const logScale = (least, most, from, to) => value =>
  from + (to - from) * (Math.log10(Math.min(most, Math.max(least, value))) - Math.log10(least)) / (Math.log10(most) - Math.log10(least));
const formatTick = ms => ms < 1000 ? `${ms} ms` : `${ms / 1000} s`;

// An id consists of the name of the node, a tag, and a number whose last digits differ between records.
const short = id => { const name = id.split("~")[0]; return `${name.length > 10 ? name.slice(0, 9) + "…" : name} …${id.slice(-5)}`; };
const tiny = id => `${id.split("~")[0].slice(0, 4)} …${id.slice(-3)}`;

function roundUp(most) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, most)));
  return [1, 2, 5, 10].map(k => k * power).find(k => k >= most) || 10 * power;
}

// A figure as wide as its section. `paint` returns the elements for this width.
function Figure({ label, height, paint }) {
  const svg = useRef(), [width, setWidth] = useState(240);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([{ contentRect }]) => setWidth(Math.max(240, contentRect.width)));
    observer.observe(svg.current.parentNode);
    return () => observer.disconnect();
  }, []);
  return html`<svg ref=${svg} role="img" aria-label=${label} viewBox="0 0 ${width} ${height}" height=${height}>${paint(width)}</svg>`;
}

// A figure of the last two minutes. `ticks` are pairs of a position and a label, and `paint` gets the scale for times.
function TimePlot({ label, ticks, paint }) {
  const withAxes = width => html`
    <line class="axis" x1=${LEFT} x2=${width} y1=${BOTTOM} y2=${BOTTOM} />
    ${[["2 min ago", "start"], ["1 min ago", "middle"], ["now", "end"]].map(([words, anchor], k) => html`
      <text x=${LEFT + (width - LEFT) * k / 2} y=${HEIGHT - 5} text-anchor=${anchor}>${words}</text>`)}
    ${ticks.map(([y, words]) => html`
      <line class="grid" x1=${LEFT} x2=${width} y1=${y} y2=${y} /><text x=${LEFT - 8} y=${y + 4} text-anchor="end">${words}</text>`)}
    ${paint(at => LEFT + (width - LEFT) * (1 - (rates.at(-1).at - at) / WINDOW_MS))}`;
  return html`<${Figure} label=${label} height=${HEIGHT} paint=${withAxes} />`;
}

export function Spread() {
  useCluster();
  const rows = [...spreads.values()].slice(-MAX_ROWS).reverse(), height = 26 + 24 * Math.max(3, rows.length);
  function paint(width) {
    const isNarrow = width < 560, x = logScale(.1, 10_000, isNarrow ? 74 : 150, width - (isNarrow ? 46 : 128));
    return html`
      ${[.1, 1, 10, 100, 1000, 10_000].map((ms, k) => html`
        <line class="grid" x1=${x(ms)} x2=${x(ms)} y2=${height - 22} />
        <text x=${x(ms)} y=${height - 6} text-anchor="middle">${!(isNarrow && k % 2) && formatTick(ms)}</text>`)}
      ${!rows.length && html`<text x=${width / 2} y=${height / 2 - 12} text-anchor="middle">No new records yet.</text>`}
      ${rows.map((spread, k) => html`<${SpreadRow} spread=${spread} row=${k} x=${x} isNarrow=${isNarrow} />`)}`;
  }
  return html`
    <${Card} id="spread" wide title="Latest deliveries"
        aside=${html`<p>records that were broadcast on this node, with a wait for members or consumers</p>`}>
      <${Figure} label="For each of the latest records, the time until each member had stored it" height=${height} paint=${paint} />
    <//>`;
}

function SpreadRow({ spread, row, x, isNarrow }) {
  const times = Object.entries(spread.stored_after_ms), missing = missingMembers(spread), right = x(Infinity);
  const [slowest, last] = times.reduce((a, b) => b[1] > a[1] ? b : a, ["", .1]);
  return html`
    <g opacity=${1 - row * .065} transform="translate(0 ${14 + 24 * row})">
      <text class="label" y="4"><title>${spread.id}</title>${isNarrow ? tiny(spread.id) : short(spread.id)}</text>
      <line class="track" x1=${x(0)} x2=${right} />
      <line class="run" x1=${x(0)} x2=${x(last)} />
      ${missing.length ? html`
        <line class="open" x1=${x(last)} x2=${right} />
        <text class="late" x=${right + 8} y="4">${missing.length > 2 ? missing.length : missing.join(" ")}${!isNarrow && " missing"}</text>`
      : !isNarrow && html`<text x=${right + 8} y="4">${`${formatDuration(last)} (${slowest})`.slice(0, 18)}</text>`}
      ${times.map(([name, ms]) => html`
        <circle class=${ms === last && !missing.length ? "mark last" : "mark"} cx=${x(ms)} r="4.5">
          <title>${name} after ${formatDuration(ms)}</title>
        </circle>`)}
    </g>`;
}

export function Rate({ wide }) {
  const points = rates.slice(1).map(({ at, stored }) => {
    const before = rates.findLast(rate => at - rate.at >= RATE_MS) ?? rates[0];
    return { at, value: 1000 * Math.max(0, stored - before.stored) / (at - before.at) };
  });
  const most = roundUp(Math.max(1, ...points.map(point => point.value))), now = points.at(-1)?.value ?? 0;
  const rate = now < 10 && now > 0 ? now.toFixed(1) : number.format(Math.round(now));
  const y = value => BOTTOM - (BOTTOM - 10) * value / most;
  function paint(x) {
    const line = `M${points.map(point => `${x(point.at).toFixed(1)} ${y(point.value).toFixed(1)}`).join("L")}`;
    return points.length > 1 && html`<path class="area" d="${line}V${BOTTOM}H${x(points[0].at)}Z" /><path class="curve" d=${line} />`;
  }
  return html`
    <${Card} id="rate" wide=${wide} title="Records per second"
        aside=${html`<p id="rate-now">${isOutdated() || !points.length ? "unknown" : `${rate} now`}</p>`}>
      <${TimePlot} label="Records per second in the last two minutes" paint=${paint}
        ticks=${[most, most / 2].map(value => [y(value), number.format(value)])} />
    <//>`;
}

export function Delivery() {
  useCluster();
  const y = logScale(.1, 10_000, BOTTOM, 8);
  function median(share) {
    const sorted = deliveries.map(each => each[share]).filter(ms => ms !== undefined).sort((a, b) => a - b);
    return sorted.length ? `${share} ${formatDuration(sorted[sorted.length >> 1])}` : share;
  }
  const paint = x => deliveries.map(({ at, half, all }) => html`
    <circle class="half" cx=${x(at)} cy=${y(half)} r="2.5" />
    ${all !== undefined && html`<circle class="all" cx=${x(at)} cy=${y(all)} r="3" />`}`);
  return html`
    <${Card} id="delivery" title="Delivery time"
        aside=${html`<p class="key" title="median"><i />${median("all")}<i class="h" />${median("half")}</p>`}>
      <${TimePlot} label="Time until half of the members and all members had stored a record, in the last two minutes"
        ticks=${[1, 10, 100, 1000].map(ms => [y(ms), formatTick(ms)])} paint=${paint} />
    <//>`;
}
