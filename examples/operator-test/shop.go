// The operator of shop-operator.ts and its test, with Go's standard library. It needs only KUBECONFIG, from `vitrine serve`.
package main

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"regexp"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	shops       = "/apis/example.com/v1/namespaces/default/shops"
	deployments = "/apis/apps/v1/namespaces/default/deployments"
	core        = "/api/v1/namespaces/default"
	plainJSON   = "application/json"
)

//go:embed shop-definition.json
var definition []byte

type fields = map[string]any

// object has the fields of all kinds that this program reads.
type object struct {
	Metadata struct{ Name, UID, ResourceVersion, DeletionTimestamp string }
	Spec     struct {
		Replicas           int
		Greeting, NodeName string
	}
	Status struct{ Ready, ReadyReplicas int }
	Data   map[string]string
	Items  []object
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

var kubeconfig = must(os.ReadFile(os.Getenv("KUBECONFIG")))

func setting(name string) string {
	return string(regexp.MustCompile(`(?m)^ *` + name + `: (\S+)$`).FindSubmatch(kubeconfig)[1])
}

var client = func() *http.Client {
	pem := func(name string) []byte { return must(base64.StdEncoding.DecodeString(setting(name + "-data"))) }
	authorities := x509.NewCertPool()
	authorities.AppendCertsFromPEM(pem("certificate-authority"))
	identity := must(tls.X509KeyPair(pem("client-certificate"), pem("client-key")))
	config := &tls.Config{RootCAs: authorities, Certificates: []tls.Certificate{identity}}
	return &http.Client{Transport: &http.Transport{TLSClientConfig: config}}
}()

// send returns the answer, or nil after a conflict. Any other failure ends the test.
func send(method, url, contentType string, body any) []byte {
	var sent []byte
	if body != nil {
		sent = must(json.Marshal(body))
	}
	request := must(http.NewRequest(method, url, bytes.NewReader(sent)))
	request.Header.Set("Content-Type", contentType)
	answer := must(client.Do(request))
	defer answer.Body.Close()
	text := must(io.ReadAll(answer.Body))
	if answer.StatusCode == http.StatusConflict && method == "PUT" {
		return nil
	}
	if answer.StatusCode >= 400 {
		log.Fatalf("%s %s: %s", method, url, text)
	}
	return text
}

func decode[T any](text []byte) (value T) {
	err := json.Unmarshal(text, &value)
	return must(value, err)
}

func api(method, path, contentType string, body any) []byte {
	return send(method, setting("server")+path, contentType, body)
}

func get(path string) object { return decode[object](api("GET", path, plainJSON, nil)) }

// control asks for what Kubernetes has no words for: time, faults and explanations.
func control(method, path string, body any) []byte {
	return send(method, setting("control")+path, plainJSON, body)
}

// An operator gives each Shop a ConfigMap with its greeting and a Deployment that reads it.
type operator struct {
	conflicts atomic.Int32
	shops     sync.Map
	names     chan string
}

// follow watches without a resourceVersion, so it begins with the present objects. A Deployment has the name of its Shop.
func (o *operator) follow(path string, cache *sync.Map) {
	for {
		cache.Clear()
		answer := must(client.Get(setting("server") + path + "?watch=true"))
		for events := json.NewDecoder(answer.Body); ; {
			var event struct {
				Type   string
				Object object
			}
			if events.Decode(&event) != nil || event.Type == "ERROR" {
				break
			}
			name := event.Object.Metadata.Name
			if event.Type == "DELETED" {
				cache.Delete(name)
			} else {
				cache.Store(name, event.Object)
			}
			o.names <- name
		}
		answer.Body.Close()
	}
}

func (o *operator) run() {
	go o.follow(shops, &o.shops)
	go o.follow(deployments, &sync.Map{})
	for name := range o.names {
		if shop, ok := o.shops.Load(name); ok {
			o.reconcile(shop.(object))
		}
	}
}

func (o *operator) reconcile(shop object) {
	name := shop.Metadata.Name
	owner := fields{"apiVersion": "example.com/v1", "kind": "Shop", "name": name, "uid": shop.Metadata.UID, "controller": true}
	apply := func(path string, wanted fields) object {
		wanted["metadata"] = fields{"name": name, "ownerReferences": []any{owner}}
		path += "/" + name + "?fieldManager=shop-operator&force=true"
		return decode[object](api("PATCH", path, "application/apply-patch+yaml", wanted))
	}
	apply(core+"/configmaps", fields{"apiVersion": "v1", "kind": "ConfigMap", "data": fields{"greeting": shop.Spec.Greeting}})
	labels := fields{"shop": name}
	container := fields{"name": "web", "image": "nginx", "envFrom": []any{fields{"configMapRef": fields{"name": name}}}}
	template := fields{"metadata": fields{"labels": labels}, "spec": fields{"containers": []any{container}}}
	spec := fields{"replicas": shop.Spec.Replicas, "selector": fields{"matchLabels": labels}, "template": template}
	ready := apply(deployments, fields{"apiVersion": "apps/v1", "kind": "Deployment", "spec": spec}).Status.ReadyReplicas
	if ready == shop.Status.Ready {
		return
	}
	metadata := fields{"name": name, "resourceVersion": shop.Metadata.ResourceVersion}
	changed := fields{"apiVersion": "example.com/v1", "kind": "Shop", "metadata": metadata, "status": fields{"ready": ready}}
	if api("PUT", shops+"/"+name+"/status", plainJSON, changed) == nil {
		o.conflicts.Add(1)
		o.reconcile(get(shops + "/" + name))
	}
}

// until waits for a condition. A failure tells what happened to the Shop.
func until(holds func() bool) {
	for deadline := time.Now().Add(30 * time.Second); !holds(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			log.Fatalf("%s", control("GET", "/explain?kind=Shop&namespace=default&name=tea", nil))
		}
	}
}

func advance(duration string) { control("POST", "/clock", fields{"advance": duration}) }

// loseANode cuts the power to the node of a Pod until the cluster has noticed. It returns the id of the fault.
func loseANode() string {
	pods := get(core + "/pods").Items
	node := pods[slices.IndexFunc(pods, func(pod object) bool { return pod.Metadata.DeletionTimestamp == "" })].Spec.NodeName
	fault := decode[struct{ ID string }](control("POST", "/faults", fields{"fault": "host-down", "target": node}))
	advance("1m")
	return fault.ID
}

func main() {
	tea := func() object { return get(shops + "/tea") }
	allReady := func() bool { return tea().Status.Ready == 2 }
	greeting := func() string { return get(core + "/configmaps/tea").Data["greeting"] }

	api("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", plainJSON, json.RawMessage(definition))
	advance("2s")
	o := &operator{names: make(chan string, 100)}
	go o.run()
	spec := fields{"replicas": 2, "greeting": "hello"}
	api("POST", shops, plainJSON, fields{"apiVersion": "example.com/v1", "kind": "Shop", "metadata": fields{"name": "tea"}, "spec": spec})
	until(allReady)

	fault := loseANode()
	until(func() bool { return !allReady() })
	// After five minutes, other nodes get the Pods.
	advance("6m")
	until(allReady)
	control("DELETE", "/faults/"+fault, nil)
	fmt.Println("ok: a Shop outlives the node on which it runs")

	until(func() bool {
		known, ok := o.shops.Load("tea")
		return ok && known.(object).Metadata == tea().Metadata
	})
	control("POST", "/faults", fields{"fault": "watch-event-lost", "target": "kubectl", "kind": "Shop"})
	api("PATCH", shops+"/tea", "application/merge-patch+json", fields{"spec": fields{"greeting": "good morning"}})
	if greeting() != "hello" {
		log.Fatal("the operator has seen the change")
	}
	conflicts := o.conflicts.Load()
	// The operator has a new status to write, to a Shop that has changed.
	loseANode()
	until(func() bool { return greeting() == "good morning" })
	if o.conflicts.Load() == conflicts {
		log.Fatal("the operator has met no conflict")
	}
	fmt.Println("ok: an operator that has missed a change finds out by the conflict")
}
