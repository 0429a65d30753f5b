// A layout's style sheet needs no registration.
import.meta.glob('../../styles/layouts/*.css', { eager: true })
