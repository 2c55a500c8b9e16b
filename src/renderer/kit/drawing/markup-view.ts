/** Shows markup that the core has laid out. Its texts become text nodes, so nothing in them is parsed. */
import { h, type FunctionalComponent, type VNode } from 'vue'
import type { Markup } from '../../../core/report/result/markup.ts'

export const MarkupView: FunctionalComponent<{ markup: Markup }> = ({ markup }) => nodeOf(markup)
MarkupView.props = ['markup']

function nodeOf({ tag, attributes, children }: Markup): VNode {
  const nodes = children.map((child) => (typeof child === 'string' ? child : nodeOf(child)))
  return h(tag, attributes, nodes)
}
