<script setup lang="ts">
import ActorSymbol from '../../packages/client/src/slide/ActorSymbol.vue'
import { useMessages } from '../../packages/client/src/slide/useMessages.ts'
import { FIRST_COMMANDS } from '../../talk/components/cheat-sheet.ts'

/** A troubleshooting table: each component's job, the symptom that points to it, and the first command to run. */
const t = useMessages('illustrations.cheat-sheet')
</script>

<template>
  <div class="cheat-sheet takes-height">
    <table>
      <thead>
        <tr>
          <th v-for="column of ['component', 'symptom', 'command']" :key="column" scope="col">
            {{ t(`columns.${column}`) }}
          </th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="{ component, command, runsOnNode } of FIRST_COMMANDS"
          :key="component"
          :style="{
            '--hue': `var(--actor-${component})`,
            '--on': `var(--actor-${component}-ink)`,
            '--tint': `var(--actor-${component}-soft)`,
          }"
        >
          <th scope="row">
            <span class="icon"><ActorSymbol :name="component" plain :size="24" /></span>
            <b>{{ component === 'container-runtime' ? t('container-runtime') : component }}</b>
            {{ t(`${component}-job`) }}
          </th>
          <td class="symptom">{{ t(`${component}-symptom`) }}</td>
          <td class="command">{{ runsOnNode ? `${command} # ${t('on-the-node')}` : command }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style>
.slidev-layout.podium .cheat-sheet {
  table {
    width: 868px;
    margin: 0;
    border-collapse: separate;
    border-spacing: 0 3px;
    table-layout: fixed;
  }

  :is(th, td) {
    padding: 0;
    border: 0;
    font-size: 20px;
    font-weight: 500;
    line-height: 23px;
    letter-spacing: -0.015em;
    text-align: start;
    vertical-align: middle;
  }

  thead th {
    color: var(--ink-soft);
    font-weight: 600;
  }

  th:first-child {
    position: relative;
    width: 312px;
    padding-inline-start: 47px;
  }

  thead th:last-child {
    width: 312px;
  }

  tbody :is(th, td) {
    height: 47px;
    background: var(--tint);
    color: var(--ink);
  }

  tbody th {
    border-radius: var(--radius) 0 0 var(--radius);
  }

  b {
    display: block;
    color: var(--hue);
    font-weight: 700;
  }

  .icon {
    position: absolute;
    inset: 0 auto 0 0;
    display: grid;
    place-items: center;
    width: 38px;
    border-radius: inherit;
    background: var(--hue);
    color: var(--on);
  }

  :is(.symptom, .command) {
    white-space: pre;
  }

  .command {
    border-radius: 0 var(--radius) var(--radius) 0;
    font-family: var(--font-mono);
    font-size: 19px;
    font-variant-ligatures: none;
  }
}
</style>
