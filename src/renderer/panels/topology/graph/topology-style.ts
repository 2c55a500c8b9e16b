/** The Cytoscape stylesheet for nodes and links. */
import type { StylesheetJson } from 'cytoscape'

type Colour = (token: string) => string

/** Rules for worse conditions come later and take precedence. */
export function topologyStyle(colour: Colour): StylesheetJson {
  return [...nodeStyles(colour), ...linkStyles(colour)] as StylesheetJson
}

function nodeStyles(colour: Colour): object[] {
  // Not transparent, because the clients' links run below a circle to its centre.
  const hollow = { 'background-color': colour('ground') }
  return [
    // Hide the disc that Cytoscape shows under a click.
    { selector: 'core', style: { 'active-bg-opacity': 0 } },
    {
      selector: 'node',
      style: {
        'background-color': colour('node-ground'),
        'border-width': 2,
        'overlay-opacity': 0,
      },
    },
    // Elements are drawn once before their size and colour are known.
    { selector: 'node[diameter]', style: { width: 'data(diameter)', height: 'data(diameter)' } },
    { selector: 'node[colour]', style: { 'border-color': 'data(colour)' } },
    { selector: 'node.leader[colour]', style: { 'background-color': 'data(colour)' } },
    { selector: 'node.candidate, node.down', style: { 'border-style': 'dashed' } },
    { selector: 'node.learner, node.paused', style: { 'border-style': 'dotted', 'border-width': 3 } },
    { selector: 'node.blocked', style: { 'border-style': 'double', 'border-width': 6 } },
    {
      selector: 'node.idle, node.outside',
      style: { 'border-style': 'dotted', 'border-color': colour('line-strong'), ...hollow },
    },
    { selector: 'node.down', style: hollow },
  ]
}

function linkStyles(colour: Colour): object[] {
  const fault = colour('fault')
  const faulty = { 'line-style': 'dashed', 'line-color': fault, 'line-opacity': 1 }
  return [
    {
      selector: 'edge',
      style: {
        width: 1,
        'line-color': colour('link'),
        'line-opacity': 0.9,
        'curve-style': 'straight',
        'overlay-opacity': 0,
        'arrow-scale': 1,
      },
    },
    { selector: 'edge.dead', style: { 'line-style': 'dashed', 'line-dash-pattern': [4, 4] } },
    { selector: 'edge.hovered', style: { width: 4, 'line-color': colour('line-strong') } },
    {
      selector: 'edge.cut, edge.cut-there, edge.cut-back',
      style: { ...faulty, 'line-dash-pattern': [2, 9], width: 1 },
    },
    {
      selector: 'edge.cut-there',
      style: { 'source-arrow-shape': 'triangle', 'source-arrow-color': colour('link') },
    },
    {
      selector: 'edge.cut-back',
      style: { 'target-arrow-shape': 'triangle', 'target-arrow-color': colour('link') },
    },
    {
      selector: 'edge.lossy',
      style: { ...faulty, 'line-dash-pattern': [8, 4], width: 2 },
    },
    {
      selector: 'edge.slow',
      style: { 'line-style': 'dotted', 'line-color': fault, 'line-opacity': 0.6, width: 2 },
    },
    { selector: 'edge.far', style: { 'line-opacity': 0.45 } },
    { selector: 'edge.absent', style: { display: 'none' } },
  ]
}
