const fontFamilies =
  '"Noto Sans", system-ui, "Segoe UI", Roboto, "Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif'

/** The report's style sheet: readable on a screen, on a phone and on paper, where colour may be missing. */
export const reportStyle = `
:root { color-scheme: light dark; --ink: #161c22; --dim: #4f5b67; --paper: #fff; --line: #d5dbe1; --strong: #98a5b3; --band: #eceff2; --accent: #0a5dc2; --second: #8a4600; --ok: #116329; --bad: #b3261e; --unknown: #6b5900; --series-3: #7440b8; }
:root { --series-1: var(--accent); --series-2: var(--second); --violation: var(--bad); --text-soft: var(--dim); }
@media (prefers-color-scheme: dark) { :root { --ink: #e6edf3; --dim: #a3aeb9; --paper: #0f1419; --line: #30363d; --strong: #5c6875; --band: #1d242c; --accent: #6cb0ff; --second: #f0a45d; --ok: #56d364; --bad: #ff8078; --unknown: #e3b341; --series-3: #c9a6ff; } }
* { box-sizing: border-box; }
body { margin: 0; background: var(--paper); color: var(--ink); font: 13px/20px ${fontFamilies}; }
main { max-width: 768px; margin: 0 auto; padding: 32px 24px; }
p, ol, figure { margin: 0; }
h1 { margin: 24px 0 0; font-size: 26px; line-height: 34px; } h2 { margin: 0 0 4px; font-size: 13px; } h3 { margin: 0 0 2px; font-size: 13px; }
header { display: flex; gap: 16px; justify-content: space-between; color: var(--dim); font-size: 11px; } .product { color: var(--ink); font-weight: 600; }
.lead { margin: 8px 0 20px; font-size: 16px; line-height: 24px; } .lead span { display: block; } .answer-good { color: var(--ok); } .answer-warning { color: var(--unknown); } .answer-bad { color: var(--bad); }
section { margin: 24px 0 0; }
.label { margin: 0 0 12px; padding: 2px 8px; border-left: 3px solid var(--second); font-weight: 600; } .label::first-letter { text-transform: uppercase; }
.asked, .checked { display: grid; gap: 24px 32px; } .asked { grid-template-columns: repeat(auto-fit, minmax(160px, 1fr)); margin-top: 0; padding: 12px 0; border: solid var(--ink); border-width: 1px 0; } .checked { grid-template-columns: 3fr 2fr; }
.asked p, .notes { white-space: pre-line; overflow-wrap: anywhere; }
footer { margin-top: 20px; padding-top: 8px; border-top: 1px solid var(--line); color: var(--dim); font-size: 11px; }
.story { padding: 0; list-style: none; } .story li { display: grid; grid-template-columns: 64px 1fr; padding: 2px 0; } .tag { padding: 0 4px; border: 1px solid var(--ink); border-radius: 2px; font-size: 11px; white-space: nowrap; }
table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; } th { color: var(--dim); font-weight: 600; text-align: left; } td, th { padding: 4px 12px 4px 0; border-bottom: 1px solid var(--line); vertical-align: top; }
.rules { columns: 2; column-gap: 32px; margin: 4px 0 0; padding: 0; list-style: none; } .rules li { break-inside: avoid; } .rules .mono { white-space: nowrap; } .checks .mono { white-space: nowrap; } .checks + h3 { margin-top: 12px; }
.disruptions { margin: 12px 0 16px; } .disruptions td:first-child, .disruptions th { white-space: nowrap; }
.change { margin-top: 16px; } .change td, .change th { padding-right: 0; padding-left: 12px; text-align: right; } .change td:first-child { padding-left: 0; text-align: left; }
.facts td:first-child { width: 200px; color: var(--dim); } .facts td:last-child { overflow-wrap: anywhere; }
.mono, pre { font-family: "JetBrains Mono", ui-monospace, "Cascadia Mono", Menlo, Consolas, monospace; font-size: 12px; font-weight: 400; } .word { white-space: nowrap; }
td.ok { color: var(--ok); } td.illegal { color: var(--bad); font-weight: 600; } td.unknown { color: var(--unknown); } td.unpromised { color: var(--second); }
pre { margin: 8px 0 0; padding: 8px 12px; border: 1px solid var(--line); border-radius: 4px; white-space: pre-wrap; overflow-wrap: anywhere; } summary { margin-top: 8px; cursor: pointer; }
.verdict { font-weight: 600; } .verdict.illegal { color: var(--bad); } .definition { font-style: italic; }
.evidence { margin-top: 12px; padding-left: 12px; border-left: 3px solid var(--bad); break-inside: avoid; } .evidence.unpromised { border-color: var(--second); } .evidence ol:not(.story) { padding-left: 18px; } .evidence + .story { margin-top: 12px; }
figure { margin: 8px 0; break-inside: avoid; } figcaption { color: var(--dim); font-size: 11px; } svg { display: block; width: 100%; height: auto; } svg.mark { display: inline-block; width: auto; margin-right: 6px; vertical-align: -1px; } .key { margin-right: 12px; white-space: nowrap; }
.side { display: flex; gap: 24px; align-items: flex-start; } .side table { flex: 1; } svg.topology { flex: none; width: 200px; }
svg text { fill: var(--ink); font-size: 11px; } svg .tick { fill: var(--dim); } svg .strong { font-weight: 600; } svg .value { font-family: "JetBrains Mono", ui-monospace, Menlo, Consolas, monospace; font-size: 11px; } svg .name { font-size: 12px; }
.grid { stroke: var(--line); } .axis { stroke: var(--ink); } .band, .trouble { fill: var(--band); } .trouble-box { fill: var(--band); stroke: var(--ink); }
.series { fill: currentColor; } .series .line { fill: none; stroke: currentColor; stroke-width: 1.4; } .series .area { opacity: 0.14; }
.metric { padding-top: 6px; border-top: 1px solid var(--line); break-inside: avoid; } .metric dl { display: flex; flex-wrap: wrap; gap: 0 24px; margin: 0; } .metric dl > div { display: flex; gap: 6px; } .metric dt, .metric p { color: var(--dim); font-size: 11px; } .metric dd { margin: 0; font-weight: 600; }
.lane { stroke: var(--strong); } .lane.leads { stroke: var(--ink); stroke-width: 4; } .lane.down, .lane.paused { stroke: var(--ink); stroke-width: 1.5; stroke-dasharray: 1.5 4; } .waits { fill: url(#waits); stroke: var(--ink); stroke-width: 0.8; } .hatch { fill: var(--dim); } .hatch-ground { fill: var(--paper); } .answered { fill: var(--dim); } .unanswered { fill: var(--paper); stroke: var(--bad); stroke-width: 1.2; }
.bar { fill: var(--band); stroke: var(--ink); } .bar.info { stroke-dasharray: 4 3; } .bar.fail { stroke: var(--strong); }
.step { fill: var(--ink); } .step .arrow { stroke: var(--ink); } .idle { stroke-dasharray: 3 3; } .step.marked, .step.marked text { fill: var(--bad); font-weight: 600; } .step.marked .arrow { stroke: var(--bad); } .step .value { paint-order: stroke; stroke: var(--paper); stroke-width: 3px; } .step.marked .value { stroke: var(--band); }
.node { fill: var(--paper); stroke: var(--ink); stroke-width: 1.6; } .node.hit { stroke-dasharray: 5 3; stroke-width: 2.4; }
.partitions { display: grid; grid-template-columns: repeat(auto-fill, minmax(280px, 1fr)); gap: 0 20px; } .region { fill: var(--band); stroke: var(--strong); } .region ~ .grid { stroke: var(--strong); }
.node.down, .node.paused { fill: var(--band); stroke: var(--dim); stroke-dasharray: 2 2; } .node.doubt { stroke: var(--second); stroke-width: 3.5; } .severed { stroke: var(--bad); stroke-opacity: 0.6; }
.passing-link, .blocked-link { fill: none; stroke: var(--ink); stroke-width: 1.5; } .blocked-link { stroke: var(--bad); } svg .has-ok { fill: var(--ok); } svg .has-partial { fill: var(--unknown); } svg .has-lost { fill: var(--bad); }
@page { size: A4; margin: 12mm 16mm 16mm; }
@media print {
  :root { color-scheme: light; --ink: #161c22; --dim: #4f5b67; --paper: #fff; --line: #d5dbe1; --strong: #98a5b3; --band: #eceff2; --second: #8a4600; --ok: #116329; --bad: #b3261e; --unknown: #6b5900; --accent: #0a5dc2; --series-3: #7440b8; }
  main { max-width: none; padding: 0; } h1 { margin-top: 8px; } section { margin-top: 14px; } .lead { margin-bottom: 14px; } footer { display: none; } h2, h3, p:has(+ table, + pre) { break-after: avoid; } tr, li { break-inside: avoid; }
  body { font-size: 12px; line-height: 18px; } td, th { padding-top: 2px; padding-bottom: 2px; } .rules { font-size: 11px; line-height: 15px; }
  .story li { padding: 1px 0; } .side .facts td { padding: 0 12px 0 0; } svg.topology { width: 160px; }
  section > .facts tbody { display: grid; grid-template-columns: 1fr 1fr; column-gap: 32px; } section > .facts td { width: auto; border: 0; }
  summary { display: none; } .facts, .checked, .data { break-inside: avoid; } details::details-content { content-visibility: visible; } .data { white-space: normal; font-size: 9px; line-height: 12px; }
}
@media (max-width: 640px) {
  main { padding: 16px; } h1 { font-size: 22px; line-height: 28px; } .checked { grid-template-columns: 1fr; } .side { flex-direction: column; }
  .wide { overflow-x: auto; } .wide svg:not(.mark) { width: 640px; }
  .checks tr, .faults tr { display: block; padding: 6px 0; border-bottom: 1px solid var(--line); } .checks td, .faults td { display: inline; padding: 0 8px 0 0; border: 0; } .checks td:last-child { display: block; } .faults thead { display: none; } .rules { columns: 1; } .change td, .change th { white-space: nowrap; }
}
`.trim()

/** A footer on every printed page: `footer` on the left, the page number on the right. */
export function pageFooterStyle(footer: string): string {
  // The text comes from a run file, so everything that could end the string or the style element is escaped.
  const escaped = footer.replace(/[^\p{L}\p{N} ·,]/gu, (char) => `\\${char.codePointAt(0)!.toString(16)} `)
  return `@page { color: #4f5b67; font: 9px ${fontFamilies}; @bottom-left { content: "${escaped}"; } @bottom-right { content: counter(page) " / " counter(pages); } }`
}
