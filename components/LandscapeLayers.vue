<script setup lang="ts">
import { language } from '../src/components/slide/language.ts'
import { useSteps } from '../src/components/slide/useSteps.ts'

interface Words {
  layers: [name: string, holds: string][]
  columns: [name: string, holds: string][]
  here: string
}

const english: Words = {
  layers: [
    ['Application definition and development', 'databases, messaging, source code, image builds, CI/CD'],
    [
      'Orchestration and management',
      'Kubernetes, Docker Swarm, Mesos, Nomad; etcd, Consul, ZooKeeper; Envoy, gRPC, Linkerd',
    ],
    ['Runtime', 'what runs containers, keeps their data, joins their networks'],
    ['Provisioning', 'what prepares machines and images'],
    ['Infrastructure', 'the machines themselves, rented or your own'],
  ],
  columns: [['Platforms', 'all layers, from one supplier'], ['Observability and analysis', 'sees into all layers']],
  here: 'We are here',
}

const french: Words = {
  layers: [
    ['Définition et développement d’applications', 'bases de données, messages, code source, images, CI/CD'],
    [
      'Orchestration et gestion',
      'Kubernetes, Docker Swarm, Mesos, Nomad ; etcd, Consul, ZooKeeper ; Envoy, gRPC, Linkerd',
    ],
    ['Exécution', 'lance les conteneurs, garde leurs données, relie leurs réseaux'],
    ['Provisionnement', 'ce qui prépare machines et images'],
    ['Infrastructure', 'les machines elles-mêmes, louées ou à vous'],
  ],
  columns: [
    ['Plateformes', 'toutes les couches, chez un seul fournisseur'],
    ['Observabilité et analyse', 'voit dans toutes les couches'],
  ],
  here: 'Nous sommes ici',
}

const words = language() === 'fr' ? french : english
/** Layers from the bottom up, then the columns: the picture is built as a house is. */
const count = words.layers.length + 1
const step = useSteps(count)
const orchestration = 1

function now(layer: number) {
  return step.value === words.layers.length - layer
}
</script>

<template>
  <div class="landscape-layers">
    <section
      v-for="([name, holds], index) of words.layers" :key="name" class="layer"
      :class="{ now: now(index), home: index === orchestration }"
    >
      <h2>{{ name }} <b v-if="index === orchestration">{{ words.here }}</b></h2>
      <p>{{ holds }}</p>
    </section>
    <section v-for="[name, holds] of words.columns" :key="name" class="column" :class="{ now: step === count }">
      <h2>{{ name }}</h2>
      <p>{{ holds }}</p>
    </section>
  </div>
</template>

<style>
.slidev-layout.podium .landscape-layers {
  display: grid;
  grid-template-columns: 1fr 156px 172px;
  grid-template-rows: repeat(5, 1fr);
  grid-auto-flow: column;
  gap: 8px;
  height: 100%;
  max-height: 350px;
}

.landscape-layers section {
  display: flex;
  flex-direction: column;
  justify-content: center;
  padding: 4px 18px;
  border: 1.5px solid transparent;
  border-radius: var(--radius);
  background: var(--raised);
}

.landscape-layers .column {
  grid-row: 1 / -1;
  justify-content: flex-start;
  padding-block: 14px;
}

.landscape-layers .now {
  border-color: var(--ink);
}

.landscape-layers .home {
  border-color: var(--actor-kube-apiserver);
  background: var(--actor-kube-apiserver-soft);
}

.slidev-layout.podium .landscape-layers h2 {
  display: flex;
  justify-content: space-between;
  margin: 0;
  font-size: 20px;
  line-height: 1.25;
}

.slidev-layout.podium .landscape-layers h2 b {
  color: var(--actor-kube-apiserver);
  font-size: 16px;
}

.slidev-layout.podium .landscape-layers p {
  color: var(--ink-soft);
  font-size: 16px;
  line-height: 1.3;
}

.landscape-layers .column p {
  margin-top: 6px;
}
</style>
