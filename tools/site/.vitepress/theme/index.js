// The default theme, with Mermaid diagrams.
import { useData } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { defineComponent, h, onMounted, ref, watch } from 'vue';

let drawings = 0;

const Diagram = defineComponent({
  props: { source: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData();
    const svg = ref('');
    async function draw() {
      const { default: mermaid } = await import('mermaid');
      mermaid.initialize({ startOnLoad: false, theme: isDark.value ? 'dark' : 'neutral' });
      svg.value = (await mermaid.render(`diagram-${drawings++}`, props.source)).svg;
    }
    onMounted(draw);
    watch(isDark, draw);
    // Mermaid measures labels outside the page's content, whose paragraphs have taller lines.
    return () =>
      h('figure', { class: 'diagram', innerHTML: svg.value.replaceAll('<p>', '<p style="line-height: 1.5">') });
  },
});

/** @type {import('vitepress').Theme} */
export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component('Diagram', Diagram);
  },
};
